import type { IIngress } from "kubernetes-models/networking.k8s.io/v1"
import type { IService } from "kubernetes-models/v1"
import type { Served } from "../../../../core/api/meta.ts"
import { backendsOf, missingPort } from "../../../../teaching/diagnosis/facts/pods.ts"
import type { GraphKind } from "../contract.ts"

export const ingress: GraphKind<Served<IIngress>> = {
  kind: "Ingress",
  plural: "ingresses",
  role: "route",
  describe(object, index) {
    const { metadata, spec, status } = object
    const urls = (spec?.rules ?? []).flatMap(({ host = "*", http }) =>
      (http?.paths ?? []).map(({ path = "/" }) => host + path),
    )
    const backends = backendsOf(object).map((backend) => {
      const key = `services/${metadata.namespace}/${backend.name}`
      const service = index.all.get(key) as Served<IService> | undefined
      return { key, wrongPort: service && missingPort(backend, service) }
    })
    const isReached = (key: string): boolean =>
      backends.some((backend) => backend.key === key && backend.wrongPort === undefined)
    const hasAddress = Boolean(status?.loadBalancer?.ingress?.length)
    const className = spec?.ingressClassName ?? metadata.annotations?.["kubernetes.io/ingress.class"]
    return {
      status: urls.join(", ") || "*",
      // A controller serves an Ingress for up to a minute before it publishes the address.
      detail: hasAddress
        ? undefined
        : { say: index.all.has(`ingressclasses/${className}`) ? "addressUnpublished" : "noAddress" },
      references: backends.map(({ key }) => ({ key, type: "routes", inactive: !isReached(key) })),
    }
  },
}
