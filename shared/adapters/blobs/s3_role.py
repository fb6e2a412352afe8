"""The temporary credentials of the AWS role that this machine, container or pod was given."""

import urllib3
from minio.credentials.credentials import Credentials
from minio.credentials.providers import IamAwsProvider, Provider

from shared.adapters.blobs.s3_client import FAILURES
from shared.adapters.tls import make_tls_context
from shared.domain.errors import Unavailable

_SECONDS = 5.0


class RoleCredentials(Provider):
    """Fetched at the first request, and again when they end.

    The variables that AWS sets say from whom: STS for a web identity token, a container's agent, or
    else the instance metadata service (IMDSv2). ``endpoint`` stands in for its address.
    """

    def __init__(self, region: str, *, endpoint: str | None = None) -> None:
        http = urllib3.PoolManager(
            ssl_context=make_tls_context(),
            timeout=_SECONDS,
            retries=urllib3.Retry(
                total=2,
                redirect=False,
                backoff_factor=0.2,
                status_forcelist=(500, 502, 503, 504),
                allowed_methods=None,
            ),
        )
        self._source = IamAwsProvider(custom_endpoint=endpoint, http_client=http, region=region)

    def retrieve(self) -> Credentials:
        """Credentials that hold now; raises Unavailable ``blob-role``."""
        try:
            return self._source.retrieve()
        except (*FAILURES, KeyError, AttributeError, TypeError) as error:  # JSON of another shape
            raise Unavailable(
                "blob-role",
                "The AWS role gave no credentials. "
                "See docs/runbooks/deployments.md#access-key-or-role.",
                cause=type(error).__name__,
            ) from None  # its text holds the address that was asked, and that the identity token
