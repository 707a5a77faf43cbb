// What the entrypoint scripts of the official database images have in common. Started as root, they give the data
// directory to the server's account and switch to it. Started as another user, they can do neither.
import { idOf } from "../../../shell/permissions.ts"
import type { FileSystem } from "../../files/filesystem.ts"
import { cannotLeaveRoot } from "../../security.ts"
import { hasBusyBox } from "../userland.ts"
import type { Server } from "./handler.ts"

/** `find PATH ! -user USER -exec chown USER {} +`. Returns chown's first error. */
function giveTo(files: FileSystem, path: string, uid: number, isBusyBox: boolean): string | undefined {
  const status = files.permissions?.stat(path)
  if (!status || files.readLink?.(path) !== undefined) return undefined
  const problem = status.uid === uid ? undefined : files.permissions?.setOwner(path, uid, undefined)
  if (problem !== undefined) return `chown: ${isBusyBox ? path : `changing ownership of '${path}'`}: ${problem}\n`
  const names = status.isDirectory ? files.list(path) : []
  return names.map((name) => giveTo(files, `${path}/${name}`, uid, isBusyBox)).find((error) => error !== undefined)
}

/** Returns the error with which the script ends, if any. */
export function leaveRoot(
  server: Pick<Server<unknown>, "config" | "files" | "switchUser">,
  user: string,
  directories: readonly string[],
): string | undefined {
  const { files, config } = server
  const uid = idOf(files, "passwd", user)
  if (!config.viaEntrypoint || config.security.user.uid !== 0 || uid === undefined) return undefined
  const problem = directories
    .map((each) => giveTo(files, each, uid, hasBusyBox(config)))
    .find((error) => error !== undefined)
  if (problem !== undefined) return problem
  if (cannotLeaveRoot(config.security)) return `error: failed switching to "${user}": operation not permitted\n`
  server.switchUser({ user, group: user })
  return undefined
}
