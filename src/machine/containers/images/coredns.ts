import { runs, type Image } from "./image.ts"

/** The cluster's DNS. */
export const coreDns: Image = {
  repository: "registry.k8s.io/coredns/coredns",
  tags: /^v1\.1\d\.\d$/,
  sizeBytes: 22_000_000,
  entrypoint: ["/coredns"],
  cmd: [],
  commands: false,
  own: (process) =>
    runs(process, "coredns")
      ? { type: "run", program: "coredns", processName: "coredns", config: { ...process } }
      : undefined,
}
