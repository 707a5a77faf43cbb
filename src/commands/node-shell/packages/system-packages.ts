/** The packages that installation guides ask for first, and that every machine already has. */
export const systemPackages: readonly string[] = [
  "apt-transport-https",
  "ca-certificates",
  "conntrack",
  "curl",
  "gnupg",
  "gnupg2",
  "gpg",
  "iptables",
  "jq",
  "lsb-release",
  "software-properties-common",
  "vim",
  "wget",
]
