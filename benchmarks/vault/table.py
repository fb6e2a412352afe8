"""What the vault's bench measures, in order, and the table of a run."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any

from benchmarks.page import describe_run
from benchmarks.speed.report import Row, table

Figures = dict[str, Any]
_MIB = 1 << 20
_GIB = 1 << 30


@dataclass(frozen=True, slots=True)
class Measure:
    """A function ``name`` in ``benchmarks.vault.<module>``, its options, and its rows."""

    name: str
    module: str
    options: Figures
    quick: Figures
    rows: Callable[[Figures], Iterator[Row]]
    pinned: bool = True
    """Held to one core; else it has all of them."""


def _rate(figure: float) -> str:
    return f"{figure / _MIB:,.0f} MiB/s"


def _memory(found: Figures) -> Iterator[Row]:
    for way in ("seal", "open"):
        own, bare = found[way], found[f"bare {way}"]
        other = f"bare AES-256-GCM, chunks of 16 KiB: {_rate(bare)}"
        yield Row(f"{way} a buffer", _rate(own), other, f"{own / bare:.2f}")
    yield Row("SHA-256, for comparison", _rate(found["sha256"]))


def _footprint(found: Figures) -> Iterator[Row]:
    yield Row(
        "memory beyond idle, seal and open of a stream",
        f"{found['bytes'] / _MIB:.0f} MiB",
    )


def _files(found: Figures) -> Iterator[Row]:
    for way in ("seal", "open"):
        own = found[f"{way} Lockgate"]
        for name, figure in found.items():
            peer = name.removeprefix(f"{way} ")
            if not name.startswith(way) or peer == "Lockgate":
                continue
            yield Row(
                f"{way} a file",
                _rate(own),
                f"{peer}: {_rate(figure)}",
                f"{own / figure:.2f}",
            )
    for peer in ("age 1", "pyrage", "Tink", "AWS"):
        if not any(peer in name for name in found):
            yield Row(f"seal a file: {peer.split()[0]}", "", "not installed here")


def _clock(found: Figures) -> Iterator[Row]:
    for way in ("seal", "open"):
        own, plain = found[f"{way} Lockgate"], found[f"{way} cp"]
        yield Row(
            f"{way} a file, by the clock on {found['cores']} cores",
            _rate(own),
            f"cp: {_rate(plain)}",
            f"{own / plain:.2f}",
        )


def _ranges(found: Figures) -> Iterator[Row]:
    yield Row(
        f"1 MiB from the middle of a sealed file of {found['size'] / _GIB:g} GiB",
        f"{found['seconds'] * 1000:.1f} ms",
    )


def _stored(found: Figures) -> Iterator[Row]:
    yield _through("a folder", found)


def _bucket(found: Figures) -> Iterator[Row]:
    yield _through("a bucket", found)


def _sent(found: Figures) -> Iterator[Row]:
    yield _through("a folder over HTTP", found, "cp")


def _sent_on(found: Figures) -> Iterator[Row]:
    yield _through("a bucket over HTTP", found)


def _through(place: str, found: Figures, peer: str = "unsealed") -> Row:
    return Row(
        f"sealed into {place}",
        _rate(found["sealed"]),
        f"{peer}: {_rate(found['bare put'])}",
        f"{found['sealed'] / found['bare put']:.2f}",
    )


def _accounts(found: Figures) -> Iterator[Row]:
    yield Row(
        f"fsck over {found['documents']:,} documents, with the log",
        f"{found['seconds'] + found['log seconds']:.1f} s of CPU, {found['elapsed']:.1f} s elapsed",
    )
    yield Row(
        "fsck, hashing all objects",
        _rate(found["deep"]),
        f"only reading them from the cache: {_rate(found['read'])}",
        f"{found['deep'] / found['read']:.2f}",
    )


def _appending(found: Figures) -> Iterator[Row]:
    disk = f"bare fdatasync: {found['sync']['wall']:,.0f}/s"
    in_memory = found["in memory"]
    for name, what in (
        ("single", "one by one"),
        ("together", "one by one, from 16 threads"),
        ("batched", "1,000 a transaction"),
    ):
        wall, used = found[name]["wall"], found[name]["cpu"]
        yield Row(
            f"log entries, {what}",
            f"{wall:,.0f}/s by the clock, {used:,.0f}/s of CPU",
            disk,
            f"{1 - wall / used:.0%} disk wait",
        )
    yield Row(
        "log entries in memory",
        f"{in_memory['single']['wall']:,.0f}/s one by one, "
        f"{in_memory['batched']['wall']:,.0f}/s at 1,000 a transaction",
    )


def _proving(found: Figures) -> Iterator[Row]:
    for name in ("inclusion", "consistency"):
        yield Row(
            f"{name} proof from a log of {found['size']:,} entries",
            f"{found[name]['median']:.1f} ms (median)",
            f"slowest of 200: {found[name]['slowest']:.1f} ms",
        )


def _publishing(found: Figures) -> Iterator[Row]:
    yield Row("log written as public files", f"{found['written']['cpu']:,.0f} entries/s")
    yield Row("log verified from them", f"{found['verified']['cpu']:,.0f} entries/s")


MEASURES = (
    Measure("memory", "memory", {"size": _GIB}, {"size": _GIB // 8}, _memory),
    Measure("footprint", "memory", {"size": _GIB}, {"size": _GIB // 8}, _footprint),
    Measure("files", "files", {"size": _GIB}, {"size": _GIB // 8}, _files),
    Measure("clock", "files", {"size": _GIB}, {"size": _GIB // 8}, _clock, pinned=False),
    Measure("ranges", "ranges", {"size": 10 * _GIB}, {"size": _GIB}, _ranges),
    Measure("stored", "stores", {"size": _GIB // 2}, {"size": _GIB // 16}, _stored, pinned=False),
    Measure("sent", "web", {"size": _GIB // 2}, {"size": _GIB // 16}, _sent, pinned=False),
    Measure("bucket", "stores", {"size": _GIB // 8}, {"size": _GIB // 32}, _bucket, pinned=False),
    Measure("sent_on", "web", {"size": _GIB // 8}, {"size": _GIB // 32}, _sent_on, pinned=False),
    Measure("appending", "log_bench", {"entries": 2000}, {"entries": 300}, _appending),
    Measure("proving", "log_bench", {"size": 10_000_000}, {"size": 20_000}, _proving),
    Measure("publishing", "log_bench", {"size": 20_000}, {"size": 2_000}, _publishing),
    Measure("accounts", "stores", {"documents": 10_000}, {"documents": 500}, _accounts),
)
"""Every measure. One more is a function that answers figures, and a line here with its rows."""


def rows(results: dict[str, Figures]) -> list[Row]:
    """Every line that the results allow."""
    return [row for one in MEASURES if one.name in results for row in one.rows(results[one.name])]


def describe_vault(results: dict[str, Figures], *, quick: bool) -> list[str]:
    """Return the page's paragraphs, with the rows that help to size an installation."""
    shown = [row for row in rows(results) if _is_on_the_page(row)]
    return [describe_run("vault", quick=quick), table(shown)]


def _is_on_the_page(row: Row) -> bool:
    if row.what == "seal a file":
        return row.other.startswith(("age", "Tink"))
    return row.what.endswith(("over HTTP", "hashing all objects"))
