"""How the minio client reaches a store, and what its failures become."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from http import HTTPStatus
from typing import Any
from urllib.parse import urlsplit
from xml.etree.ElementTree import ParseError

import urllib3
from minio.error import MinioException, S3Error
from requests.adapters import HTTPAdapter
from requests.utils import get_environ_proxies, select_proxy
from urllib3.exceptions import HTTPError

from shared.adapters.http_client import unreachable
from shared.adapters.tls import make_tls_context
from shared.domain.errors import Unavailable
from shared.domain.loopback import is_loopback

FAILURES = (MinioException, HTTPError, OSError, ValueError, ParseError)
"""All that the client raises, also where the answer is none of an S3 store."""

_ERROR_DOCUMENT = re.compile(rb"\s*(<\?xml[^>]*>\s*)?<Error[\s>]")


class _Pool(urllib3.PoolManager):
    """Hands on an error document that came with status 200 as the error that it is.

    S3 sends the status before a long operation has ended, such as completing a multipart upload,
    and the client looks at the status only. An object's own bytes are streamed and never looked at.
    """

    def urlopen(  # type: ignore[override]
        self, method: str, url: str, **options: Any
    ) -> urllib3.BaseHTTPResponse:
        response = super().urlopen(method, url, **options)
        whole = response.status == HTTPStatus.OK and options.get("preload_content")
        if whole and _ERROR_DOCUMENT.match(response.data or b""):
            response.status = HTTPStatus.INTERNAL_SERVER_ERROR
        return response


class _ProxyPool(_Pool, urllib3.ProxyManager):  # type: ignore[misc]
    """The same, through a proxy."""


def http_pool(url: str, seconds: float, retries: int) -> urllib3.PoolManager:
    """Connections to ``url`` that wait ``seconds`` for an answer and ask a busy store again.

    They pass through the proxy that the environment names for it, as other requests do.
    """
    options: dict[str, Any] = {
        "timeout": urllib3.Timeout(connect=5.0, read=seconds),
        "retries": urllib3.Retry(
            total=retries,
            backoff_factor=0.2,
            status_forcelist=(500, 502, 503, 504),
            allowed_methods=None,
            raise_on_status=False,
        ),
        "maxsize": 10,
        "ssl_context": make_tls_context(),
    }
    proxy = select_proxy(url, get_environ_proxies(url))
    if not proxy or is_loopback(urlsplit(url).hostname or ""):
        return _Pool(**options)
    proxy = proxy if "://" in proxy else f"http://{proxy}"
    return _ProxyPool(proxy, proxy_headers=HTTPAdapter().proxy_headers(proxy), **options)


def is_final(error: S3Error) -> bool:
    """Whether asking again is of no use: a lock, a right that is lacking, a call not known.

    Told by the status, because each store has codes of its own for these.
    """
    status = HTTPStatus
    return error.response.status in (
        status.BAD_REQUEST,
        status.FORBIDDEN,
        status.METHOD_NOT_ALLOWED,
        status.CONFLICT,
        status.NOT_IMPLEMENTED,
    )


@contextmanager
def store_errors() -> Iterator[None]:
    """Turn what the client raises into Unavailable ``blob-unavailable``."""
    try:
        yield
    except S3Error as error:
        raise Unavailable(
            "blob-unavailable", "The object store refused.", answer=str(error.code)[:60]
        ) from error
    except FAILURES as error:
        raise unreachable(error, "blob-unavailable", "The object store") from error
