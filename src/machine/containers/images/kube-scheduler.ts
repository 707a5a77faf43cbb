import { component, isLimited } from "./component.ts"

/**
 * The kube-scheduler image. It connects to the API server on its own host, as the kubeconfig that kubeadm writes
 * specifies.
 */
export const kubeScheduler = component("kube-scheduler", /^v1\.3\d\.\d{1,2}$/, 17_400_000, (process) => ({
  server: process.address,
  limited: isLimited(process),
}))
