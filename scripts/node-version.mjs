import process from 'node:process';

/** Says so in one line where it is not. Old versions must be able to read this file. */
export function nodeIsNewEnough() {
  const [major = 0, minor = 0] = process.version.slice(1).split('.').map(Number);
  if (major > 20 || (major === 20 && minor >= 19)) return true;
  process.stderr.write(`Raftide needs Node 20.19 or newer; this is ${process.version}\n`);
  return false;
}
