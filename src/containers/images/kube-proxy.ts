import { component } from "./component.ts"

/** It reads its whole configuration from the files of its ConfigMap. */
export const kubeProxy = component("kube-proxy", /^v1\.3\d\.\d{1,2}$/, 26_000_000, () => ({}))
