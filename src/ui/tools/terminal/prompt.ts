/** A shell's home directory. `host` is undefined for the laptop. */
export const homeOf = (host: string | undefined): string => (host === undefined ? "/home/learner" : "/root")

/** The shell prompt: user, host and directory, with the home directory shown as "~". */
export function promptOf(host: string | undefined, directory: string): string {
  const home = homeOf(host)
  const place =
    directory === home ? "~" : directory.startsWith(`${home}/`) ? `~${directory.slice(home.length)}` : directory
  return host === undefined ? `learner@laptop:${place}$ ` : `root@${host}:${place}# `
}
