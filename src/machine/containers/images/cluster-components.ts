import { coreDns } from "./coredns.ts"
import { etcd } from "./etcd.ts"
import type { Image } from "./image.ts"
import { kindnetd } from "./kindnetd.ts"
import { kubeApiServer } from "./kube-apiserver.ts"
import { kubeControllerManager } from "./kube-controller-manager.ts"
import { kubeProxy } from "./kube-proxy.ts"
import { kubeScheduler } from "./kube-scheduler.ts"

/** The images of the cluster's own components. */
export const clusterImages: readonly Image[] = [
  coreDns,
  etcd,
  kindnetd,
  kubeApiServer,
  kubeControllerManager,
  kubeProxy,
  kubeScheduler,
]
