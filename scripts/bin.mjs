#!/usr/bin/env node
import process from 'node:process';
import { nodeIsNewEnough } from './node-version.mjs';

/** `raftide` of the installed package; without a command it serves the page. */
if (nodeIsNewEnough()) {
  const { main } = await import(new URL('../dist-package/main.js', import.meta.url).href);
  process.exitCode = await main(process.argv.length > 2 ? process.argv.slice(2) : ['serve']);
} else process.exitCode = 1;
