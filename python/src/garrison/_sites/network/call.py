"""One call of garrison.Sites/Join, as frames in both directions."""

import queue
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial

import grpc

_QUEUED_FRAMES = 16


class Call:
    def __init__(self, channel: grpc.Channel) -> None:
        self._outbox: queue.SimpleQueue[bytes | None] = queue.SimpleQueue()
        self._room = threading.Semaphore(_QUEUED_FRAMES)
        self._ended = threading.Event()
        start = partial(channel.stream_stream("/garrison.Sites/Join"), iter(self._take, None))
        if threading.current_thread() is threading.main_thread():
            # Start the call where no signal handler can raise. gRPC could never close the channel
            # of a call that was interrupted halfway.
            with ThreadPoolExecutor(1) as starter:
                self._call = starter.submit(start).result()
        else:
            self._call = start()
        self.frames: Iterator[bytes] = self._call
        if not self._call.add_callback(self.close):
            self.close()

    def send(self, frame: bytes) -> None:
        """Waits for room. After the call's end it drops the frame, and `frames` tells the cause."""
        if not self._ended.is_set():
            self._room.acquire()
            self._outbox.put(frame)

    def send_last(self, frame: bytes) -> None:
        """Gives the server time to end the call, since hanging up at once would lose the frame."""
        self.send(frame)
        self.ends_within(5)

    def ends_within(self, seconds: float) -> bool:
        return self._ended.wait(seconds)

    def details(self) -> str:
        """What the server said at the end of `frames`."""
        return str(self._call.details() or "")

    def close(self) -> None:
        """Any thread."""
        self._ended.set()
        self._room.release()
        self._outbox.put(None)

    def _take(self) -> bytes | None:
        frame = self._outbox.get()
        self._room.release()
        return frame
