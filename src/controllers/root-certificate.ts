/** A placeholder in PEM format. Connections are not encrypted here, so it contains no real certificate. */
export const rootCertificate = `-----BEGIN CERTIFICATE-----
T3JyZXJ5IHNpbXVsYXRlcyBubyBUTFM6IHRoaXMgc3RhbmRzIGZvciB0aGUgcm9v
dCBjZXJ0aWZpY2F0ZSBvZiB0aGUgY2x1c3Rlci4=
-----END CERTIFICATE-----
`
