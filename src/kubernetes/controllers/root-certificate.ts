/**
 * A placeholder in PEM format that contains no real certificate. It is published if the controller manager has no
 * `--root-ca-file`.
 */
export const rootCertificate = `-----BEGIN CERTIFICATE-----
T3JyZXJ5IHNpbXVsYXRlcyBubyBUTFM6IHRoaXMgc3RhbmRzIGZvciB0aGUgcm9v
dCBjZXJ0aWZpY2F0ZSBvZiB0aGUgY2x1c3Rlci4=
-----END CERTIFICATE-----
`
