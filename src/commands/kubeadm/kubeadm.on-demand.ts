export { kubeadmWith } from "./kubeadm.ts"
