import { expose } from 'comlink';

/** A fake worker on the same thread. Messages are structured-cloned, as between real threads. */
export class LocalWorker extends EventTarget {
  terminated = false;
  private readonly channel = new MessageChannel();
  private held: { readonly name: string; readonly send: () => void }[] = [];
  private unanswered = 0;

  /** From the first call for which `holds` returns true, calls wait until `release`. */
  constructor(
    host: object,
    private holds: () => boolean = () => false,
  ) {
    super();
    expose(host, this.channel.port2);
    this.channel.port1.addEventListener('message', (event) => {
      this.unanswered--;
      this.dispatchEvent(new MessageEvent('message', { data: event.data }));
    });
    this.channel.port1.start();
  }

  get heldCalls(): string[] {
    return this.held.map(({ name }) => name);
  }

  get isAtRest(): boolean {
    return this.terminated || this.unanswered === 0;
  }

  postMessage(message: { readonly path?: readonly string[] }, transfer: Transferable[]): void {
    const send = () => this.channel.port1.postMessage(message, transfer);
    this.unanswered++;
    if (this.held.length > 0 || this.holds()) this.held.push({ name: message.path?.[0] ?? '', send });
    else send();
  }

  release(): void {
    this.holds = () => false;
    for (const { send } of this.held.splice(0)) send();
  }

  terminate(): void {
    this.terminated = true;
    this.channel.port1.close();
    this.channel.port2.close();
  }

  break(message: string): void {
    this.dispatchEvent(Object.assign(new Event('error'), { message }));
  }
}
