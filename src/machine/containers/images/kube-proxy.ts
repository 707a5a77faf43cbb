import { component } from "./component.ts"

/**
 * The kube-proxy image. It takes no settings from flags here, because kube-proxy reads its whole configuration from its
 * mounted ConfigMap.
 */
export const kubeProxy = component("kube-proxy", /^v1\.3\d\.\d{1,2}$/, 26_000_000, () => ({}))
