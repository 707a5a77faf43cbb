// A client asks for a port that nothing has. These causes are found from a request or a call, and not from an object.
import { defineCause } from "../../cause.ts"

export const noSuchServicePort = defineCause("not/service-port", {
  text: "Service {{name}} has no port {{port}}, only: {{ports}}.",
  names: { field: "ports.port", value: "ports" },
})
export const noSuchPodPort = defineCause("not/pod-port", {
  text: {
    default: "No program in {{name}} listens on port {{port}}.",
    others: "{{name}} does not listen on port {{port}}, only on: {{ports}}.",
  },
})
export const noSuchNodePort = defineCause("not/no-node-port", {
  text: {
    default: "No Service has the node port {{port}}.",
    others: "No Service has the node port {{port}}. The node ports in use are: {{others}}.",
  },
})
