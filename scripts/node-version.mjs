import process from 'node:process';

/** Says so in one line where it is not. Old versions must be able to read this file. */
export function nodeIsNewEnough() {
  if (Number.parseInt(process.version.slice(1), 10) >= 26) return true;
  process.stderr.write(`Raftide needs Node 26 or newer; this is ${process.version}\n`);
  return false;
}
