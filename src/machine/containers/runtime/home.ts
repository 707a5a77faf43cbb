import type { ProcessConfig } from "../programs/contract.ts"

/** Unless the image or the Pod sets HOME, runc takes it from the user's entry in /etc/passwd. */
export function withHome(process: ProcessConfig): ProcessConfig {
  const { env, files, security } = process
  if (env["HOME"]) return process
  const uid = security.user.uid
  const accounts = (files["/etc/passwd"] ?? "").split("\n").map((line) => line.split(":"))
  const home = accounts.find((fields) => fields[2] === String(uid))?.[5] ?? (uid === 0 ? "/root" : "/")
  return { ...process, env: { ...env, HOME: home } }
}
