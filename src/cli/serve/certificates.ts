import { generate } from "selfsigned"

/** The server's key and certificate, and the CA certificate that clients trust, as PEM. */
export interface Certificates {
  readonly authority: string
  readonly key: string
  readonly certificate: string
}

const lifeMillis = 365 * 24 * 3_600_000

/** Creates a CA for one local server, and a serving certificate for its host names. The CA's key is discarded. */
export async function makeCertificates(now = Date.now()): Promise<Certificates> {
  // Backdated by an hour for clients whose clock is behind.
  const common = {
    keyType: "ec",
    algorithm: "sha256",
    notBeforeDate: new Date(now - 3_600_000),
    notAfterDate: new Date(now + lifeMillis),
  } as const
  const authority = await generate([{ name: "commonName", value: "orrery" }], {
    ...common,
    extensions: [
      { name: "basicConstraints", cA: true, critical: true },
      { name: "keyUsage", keyCertSign: true, digitalSignature: true, critical: true },
    ],
  })
  const server = await generate([{ name: "commonName", value: "kube-apiserver" }], {
    ...common,
    ca: { key: authority.private, cert: authority.cert },
    extensions: [
      { name: "basicConstraints", cA: false, critical: true },
      { name: "keyUsage", digitalSignature: true, critical: true },
      { name: "extKeyUsage", serverAuth: true },
      {
        name: "subjectAltName",
        altNames: [
          { type: 7, ip: "127.0.0.1" },
          { type: 7, ip: "::1" },
          ...names.map((value) => ({ type: 2 as const, value })),
        ],
      },
    ],
  })
  return { authority: authority.cert, key: server.private, certificate: server.cert }
}

/** The DNS names in the serving certificate: localhost, and those that kubeadm uses. */
const names = [
  "localhost",
  "kubernetes",
  "kubernetes.default",
  "kubernetes.default.svc",
  "kubernetes.default.svc.cluster.local",
]
