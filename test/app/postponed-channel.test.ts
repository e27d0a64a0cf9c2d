import { expect, test, vi } from 'vitest';
import { OneWayGate } from '../../src/app/gate.ts';
import { postponedChannel } from '../../src/app/postponed-channel.ts';
import type { OpenWorkerChannel } from '../../src/worker/client/channel.ts';

function postponed() {
  const worker = { post: vi.fn(), close: vi.fn() };
  const open = vi.fn<OpenWorkerChannel>(() => worker);
  const died = vi.fn();
  const gate = new OneWayGate();
  const channel = postponedChannel(open, gate)(() => undefined, died);
  return { worker, open, died, gate, channel };
}

test('the worker starts when the gate opens, and gets the earlier messages in order', () => {
  const { worker, open, gate, channel } = postponed();
  channel.post({ type: 'drop', runId: 1 }, []);
  channel.post({ type: 'drop', runId: 2 }, []);
  expect(open).not.toHaveBeenCalled();
  gate.open();
  channel.post({ type: 'drop', runId: 3 }, []);
  expect(worker.post.mock.calls.map(([{ runId }]) => runId)).toEqual([1, 2, 3]);
});

test('a channel that is closed before the gate opens starts no worker', () => {
  const { open, gate, channel } = postponed();
  channel.post({ type: 'drop', runId: 1 }, []);
  channel.close();
  gate.open();
  expect(open).not.toHaveBeenCalled();
});

test('a worker that cannot start is reported as dead', () => {
  const { open, died, gate } = postponed();
  open.mockImplementation(() => {
    throw new Error('workers are blocked');
  });
  gate.open();
  expect(died).toHaveBeenCalledOnce();
});
