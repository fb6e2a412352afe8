"""Where requests to a bucket would go, and for which region they are signed; nothing is sent."""

from dataclasses import replace
from urllib.parse import parse_qs, urlsplit

import pytest

from shared.domain.errors import Invalid
from shared.runtime import compose
from shared.settings import load_settings


@pytest.fixture
def opened(tmp_path):
    """Open the object store of a URL."""
    (tmp_path / "secret").write_text("secret")
    settings = replace(
        load_settings(), blobs_access_key="key", blobs_secret_key_file=tmp_path / "secret"
    )
    return lambda place: compose.open_blobs(replace(settings, blobs_url=f"s3+https://{place}"))


@pytest.mark.parametrize(
    ("host", "region"),
    [
        ("s3.eu-west-2.amazonaws.com", "eu-west-2"),
        ("s3.dualstack.eu-west-2.amazonaws.com", "eu-west-2"),
        ("s3-fips.us-gov-east-1.amazonaws.com", "us-gov-east-1"),
        ("bucket.vpce-1a2b3c4d-5e6f.s3.eu-west-2.vpce.amazonaws.com", "eu-west-2"),
        ("s3.cn-north-1.amazonaws.com.cn", "cn-north-1"),
        ("s3.eu-west-2.example", "us-east-1"),
    ],
)
def test_the_region_is_taken_from_a_host_of_aws(opened, host, region):
    """Requests go to the host that was named; any other store keeps the usual region."""
    url = urlsplit(opened(f"{host}/objects")._client.presigned_get_object("objects", "a"))

    assert url.hostname.removeprefix("objects.") == host
    assert parse_qs(url.query)["X-Amz-Credential"][0].split("/")[2] == region


@pytest.mark.parametrize("host", ["s3.amazonaws.com", "s3.eu-west-2.amazonaws.com"])
def test_a_region_that_is_given_counts(opened, host):
    """Whatever the host says."""
    blobs = opened(f"{host}/objects?region=eu-west-1")

    url = urlsplit(blobs._client.presigned_get_object("objects", "a"))
    assert url.hostname == "objects.s3.eu-west-1.amazonaws.com"


@pytest.mark.parametrize(
    "place", ["objects.s3.eu-west-2.amazonaws.com/objects", "store.example/objects?region=a%20b"]
)
def test_a_host_or_region_that_cannot_be_is_refused(opened, place):
    """As a setting, with the form that is wanted."""
    with pytest.raises(Invalid, match="setting-invalid"):
        opened(place)
