import { releaseOfImage, simulatedRelease } from "../../../core/base/release.ts"
import { component, flagOf } from "./component.ts"

const etcdUrlPattern = /^https:\/\/([\d.]+):2379$/

/**
 * The kube-apiserver image. It connects to the etcd in `--etcd-servers`, and serves metrics.k8s.io if
 * `--runtime-config` enables it.
 */
export const kubeApiServer = component("kube-apiserver", /^v1\.3\d\.\d{1,2}$/, 27_700_000, (process) => {
  const address = etcdUrlPattern.exec(flagOf(process, "etcd-servers") ?? "")?.[1] ?? "127.0.0.1"
  // For 127.0.0.1, leave out the `etcd` setting. The API server then connects to its machine's own address, which
  // reaches the same etcd member.
  return {
    ...(address === "127.0.0.1" ? {} : { etcd: [address] }),
    metrics: flagOf(process, "runtime-config") === "metrics.k8s.io/v1beta1=true",
    release: { ...(releaseOfImage(process.image) ?? simulatedRelease) },
  }
})
