import { releaseOfImage, simulatedRelease } from "../../base/release.ts"
import { component, flagOf } from "./component.ts"

const etcdUrlPattern = /^https:\/\/([\d.]+):2379$/

/** Connects to the etcd in `--etcd-servers`, and serves metrics.k8s.io if `--runtime-config` enables it. */
export const kubeApiServer = component("kube-apiserver", /^v1\.3\d\.\d{1,2}$/, 27_700_000, (process) => {
  const address = etcdUrlPattern.exec(flagOf(process, "etcd-servers") ?? "")?.[1] ?? "127.0.0.1"
  // Without `etcd`, it connects to the machine's own address, which reaches the same member.
  return {
    ...(address === "127.0.0.1" ? {} : { etcd: [address] }),
    metrics: flagOf(process, "runtime-config") === "metrics.k8s.io/v1beta1=true",
    release: { ...(releaseOfImage(process.image) ?? simulatedRelease) },
  }
})
