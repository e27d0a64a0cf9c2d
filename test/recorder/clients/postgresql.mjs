/** Writes to the primary, and reads from a server of its own side. The set is a table. */
import { Pool } from 'pg';
import { serve } from '../client.mjs';

const { primary, near, options } = JSON.parse(process.argv[2]);
const poolAt = (host) =>
  new Pool({ host, user: 'postgres', ...options }).on('error', (error) =>
    console.error(new Date(), error.message),
  );
let writer = poolAt(primary);
let reader = poolAt(near);
const read = async (pool) =>
  (await pool.query('SELECT number FROM numbers')).rows.map(({ number }) => number);

serve(
  {
    add: async (number) => {
      await writer.query('INSERT INTO numbers VALUES ($1)', [number]);
    },
    read: () => read(reader),
    final: () => read(writer),
    use: (host) => {
      [writer, reader] = [poolAt(host), poolAt(host)];
    },
  },
  (error) => error.syscall === 'connect',
);
