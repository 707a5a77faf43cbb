import { provider } from "./namespace-objects.ts"
import { rootCertificate } from "./root-certificate.ts"

/**
 * The root CA publisher: puts the CA certificate that verifies the API server into the ConfigMap `kube-root-ca.crt` in
 * every namespace.
 */
export const rootCaPublisher = provider({
  controller: "root-ca-certificate-publisher",
  account: "root-ca-cert-publisher",
  source: "configMaps",
  keeps: "data",
  recreatesWhileTerminating: true,
  object: {
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: {
      name: "kube-root-ca.crt",
      annotations: {
        "kubernetes.io/description":
          "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.",
      },
    },
  },
  fields: ({ config }) => ({ data: { "ca.crt": config.rootCertificate ?? rootCertificate } }),
})
