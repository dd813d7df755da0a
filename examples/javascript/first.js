// Logs in, puts, gets and watches: node first.js [HOST:PORT]. See docs/api.md.
/** @import { ProtoGrpcType as Store } from './types/longboat.js' */
/** @import { ProtoGrpcType as Access } from './types/access.js' */
import { readFileSync } from 'node:fs';
import grpc from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';

const { PROTO = 'proto', LONGBOAT_CA, LONGBOAT_TOKEN, LONGBOAT_USER, LONGBOAT_PASSWORD } = process.env;
const files = loadSync('longboat/v1/access.proto', { includeDirs: [PROTO], longs: String, defaults: true });
const { v1 } = /** @type {Store & Access} */ (/** @type {unknown} */ (grpc.loadPackageDefinition(files))).longboat;

const address = process.argv[2] ?? 'localhost:50051';
const tls = LONGBOAT_CA ? grpc.credentials.createSsl(readFileSync(LONGBOAT_CA)) : grpc.credentials.createInsecure();
const store = new v1.Longboat(address, tls, { 'grpc.max_receive_message_length': 16 << 20 }); // The default is 4 MiB.

/** @type {<T>(start: (done: grpc.requestCallback<T>) => void) => Promise<T>} */
const call = (start) => new Promise((resolve, reject) => start((error, reply) => (reply ? resolve(reply) : reject(error))));

const login = { user: LONGBOAT_USER, password: LONGBOAT_PASSWORD };
const token = login.user ? (await call((done) => new v1.Access(address, tls).login(login, done))).token : LONGBOAT_TOKEN;
const auth = new grpc.Metadata();
if (token) auth.set('authorization', `Bearer ${token}`);

// Keys and values are Buffers: a string would be read as base64.
const key = Buffer.from('greeting');

// A missing key is no error, and its value reads as empty. Only the version tells.
const old = await call((done) => store.get({ key }, auth, done));
console.log('before:', old.version ? `${old.version.valueBytes} bytes` : 'missing');

const { written } = await call((done) => store.set({ key, value: Buffer.from('hello') }, auth, done));
console.log('get:', String((await call((done) => store.get({ key }, auth, done))).value));

// A watch can begin in the past. Some of its messages have no events.
const watch = store.watch({ key, fromRevision: written?.revision }, auth);
for await (const { events } of watch) {
  if (events.length > 0) {
    console.log('watch:', String(events[0].value));
    break;
  }
}
watch.cancel();
