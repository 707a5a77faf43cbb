import { component, flagOf, isLimited } from "./component.ts"

/**
 * The kube-controller-manager image. It connects to the API server on its own host, as the kubeconfig that kubeadm
 * writes specifies.
 */
export const kubeControllerManager = component(
  "kube-controller-manager",
  /^v1\.3\d\.\d{1,2}$/,
  23_100_000,
  (process) => ({
    server: process.address,
    clusterCidr: flagOf(process, "cluster-cidr") ?? "",
    limited: isLimited(process),
  }),
)
