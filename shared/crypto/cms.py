"""CMS signatures as PAdES wants them (RFC 5652, RFC 5035, ETSI EN 319 142-1, level B-B).

One signer, SHA-256, detached. What is signed says what the digest of the document is and by which
certificate: no other certificate for the same key can be put in its place. No time is claimed here;
a PDF says it beside.
"""

from asn1crypto import algos, cms, core, tsp, x509
from cryptography.hazmat.primitives.serialization import Encoding

from shared.crypto.document_keys import DocumentKey


def signed_data(digest: bytes, signer: DocumentKey) -> bytes:
    """The signature of a document with this SHA-256 digest."""
    certificates = [
        x509.Certificate.load(certificate.public_bytes(Encoding.DER))
        for certificate in (signer.certificate, *signer.chain)
    ]
    own = certificates[0]
    attributes = cms.CMSAttributes(
        [
            {"type": "content_type", "values": ["data"]},
            {"type": "message_digest", "values": [digest]},
            {"type": "signing_certificate_v2", "values": [_name_certificate(own)]},
        ]
    )
    identity = cms.IssuerAndSerialNumber({"issuer": own.issuer, "serial_number": own.serial_number})
    signer_info = {
        "version": "v1",
        "sid": identity,
        "digest_algorithm": _name_sha256(),
        "signature": signer.sign(attributes.dump()),
        "signature_algorithm": {
            "algorithm": "rsassa_pkcs1v15" if signer.by_rsa else "sha256_ecdsa"
        },
        "signed_attrs": attributes,
    }
    content = {
        "version": "v1",
        "digest_algorithms": [_name_sha256()],
        "encap_content_info": {"content_type": "data"},
        "certificates": certificates,
        "signer_infos": [signer_info],
    }
    return bytes(cms.ContentInfo({"content_type": "signed_data", "content": content}).dump())


def room_for(signer: DocumentKey) -> int:
    """How many bytes a signature by this signer takes at most."""
    return len(signed_data(bytes(32), signer)) + 16  # ECDSA's numbers vary by a few bytes


def _name_certificate(certificate: x509.Certificate) -> tsp.SigningCertificateV2:
    """Return what tells a certificate from any other: its SHA-256, its issuer and its number."""
    issued = {
        "issuer": [x509.GeneralName({"directory_name": certificate.issuer})],
        "serial_number": certificate.serial_number,
    }
    return tsp.SigningCertificateV2(
        {"certs": [{"cert_hash": certificate.sha256, "issuer_serial": issued}]}
    )


def _name_sha256() -> algos.DigestAlgorithm:
    """Return SHA-256's identifier without the NULL that asn1crypto adds, as RFC 5754 asks."""
    identifier = algos.DigestAlgorithmId("sha256").dump()
    return algos.DigestAlgorithm.load(core.Sequence(contents=identifier).dump())
