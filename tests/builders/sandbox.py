"""The real sandbox, for tests that read many files."""

from shared.adapters.sandbox.process import ProcessSandbox


class LastingSandbox(ProcessSandbox):
    """Keeps its fork server beyond a hundred files: a new one costs more than reading them."""

    def _copy(self, program, channel, lifeline):
        with self._lock:
            if self._fork_server and self._fork_server.usable:
                self._fork_server._left += 1
        return super()._copy(program, channel, lifeline)
