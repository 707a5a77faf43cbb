import { plugin } from "../framework.ts"

/** Binds a Pod through its binding subresource. The assignment is permanent. */
export const defaultBinder = plugin({
  name: "DefaultBinder",
  bind({ metadata: { name, namespace = "", uid = "" } }, node) {
    const body = {
      apiVersion: "v1",
      kind: "Binding",
      metadata: { name, namespace, uid },
      target: { kind: "Node", name: node },
    }
    return { method: "POST", path: `/api/v1/namespaces/${namespace}/pods/${name}/binding`, body }
  },
})
