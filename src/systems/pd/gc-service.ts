import type { ClusterName, ProcessId } from '../../model/ids.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { PdDisk, PdWork, SafePoint } from './disk.ts';
import { GC_WORKER, GC_WORKER_TTL_US } from './gc-worker.ts';
import type { GcTimer, GcWorker } from './gc-worker.ts';
import type {
  GetGcSafePoint,
  GetGcSafePointResponse,
  UpdateSafePoint,
  UpdateSafePointResponse,
} from './msg.ts';
import { ANSWER_BYTES } from './msg.ts';
import { SafePoints } from './safe-points.ts';

const SAFE_POINT_BYTES = 40;

/** Identifies a PD member by its process and cluster. */
export interface PdIdentity {
  readonly pd: ProcessId;
  readonly cluster: ClusterName;
}

/** PD's part of garbage collection: it records service safe points, advances the cluster's safe point, and serves it to the stores. */
export class GcService {
  private safePoints: SafePoints;
  /** The cluster's GC safe point, as last persisted. */
  gcSafePoint: Ts;

  constructor(
    disk: PdDisk,
    private readonly place: PdIdentity,
    private readonly worker: GcWorker,
  ) {
    this.safePoints = new SafePoints(disk.safePoints);
    this.gcSafePoint = disk.gcSafePoint;
  }

  /** Returns a new service that starts from `disk`, after a crash or an election. */
  restarted(disk: PdDisk): GcService {
    return new GcService(disk, this.place, this.worker.afterCrash());
  }

  /** Returns the live service safe points, which hold back the cluster's safe point. */
  services(nowMs: number): SafePoint[] {
    return this.safePoints.services(nowMs);
  }

  start(ctx: ActorContext): void {
    this.worker.start(ctx);
  }

  onUpdateSafePoint(from: ProcessId, request: UpdateSafePoint, ctx: ActorContext): void {
    const { id, service, ts, ttlUs } = request;
    const nowMs = ctx.wallMs();
    const safePoint = this.safePoints.update(service, ts, ttlUs, nowMs);
    const isRefused = safePoint === null;
    ctx.sometimes('gc.service-safe-point-refused', isRefused);
    if (!isRefused) save({ kind: 'pd.save-safe-point', safePoint }, ctx);
    const min = this.safePoints.min(nowMs);
    if (ttlUs > 0)
      ctx.trace({ kind: 'pd.service-safe-point', ...this.place, service, ts, min, refused: isRefused });
    if (id === undefined) return;
    const response: UpdateSafePointResponse = {
      kind: 'pd.update-safe-point-response',
      bytes: ANSWER_BYTES,
      id,
      service,
      min,
      refused: isRefused,
    };
    ctx.send(from, response);
  }

  onGetGcSafePoint(from: ProcessId, request: GetGcSafePoint, ctx: ActorContext, ts = this.gcSafePoint): void {
    this.worker.onPoll(request, ctx);
    const response: GetGcSafePointResponse = {
      kind: 'pd.get-gc-safe-point-response',
      bytes: ANSWER_BYTES,
      ts,
    };
    ctx.send(from, response);
  }

  /** Runs one GC round. The worker first sets its own service safe point, so that later requests for an older safe point are refused. */
  onTimer(timer: GcTimer, ctx: ActorContext): void {
    if (!this.worker.isCurrent(timer)) return;
    this.worker.arm(ctx);
    const wantedTs = this.worker.wanted(ctx);
    if (wantedTs === TS_ZERO) return;
    const nowMs = ctx.wallMs();
    const workerSafePoint = this.safePoints.update(GC_WORKER, wantedTs, GC_WORKER_TTL_US, nowMs);
    if (workerSafePoint !== null) save({ kind: 'pd.save-safe-point', safePoint: workerSafePoint }, ctx);
    const ts = this.worker.allowed(this.gcSafePoint, this.safePoints.min(nowMs), ctx);
    ctx.sometimes('gc.held-by-service', this.safePoints.min(nowMs) < wantedTs);
    if (ts > this.gcSafePoint) save({ kind: 'pd.save-gc-safe-point', ts }, ctx);
  }

  /** Publishes the cluster's new safe point once it is durable. */
  onSaved(ts: Ts, ctx: ActorContext): void {
    this.gcSafePoint = ts;
    ctx.trace({ kind: 'pd.gc-safe-point', ...this.place, ts });
  }

  clone(disk: PdDisk): GcService {
    const copy = new GcService(disk, this.place, this.worker.clone());
    copy.safePoints = this.safePoints.clone();
    copy.gcSafePoint = this.gcSafePoint;
    return copy;
  }
}

function save(work: PdWork, ctx: ActorContext): void {
  ctx.write(work, SAFE_POINT_BYTES);
}
