"""The transparency log: appending, publishing and witnessing."""
