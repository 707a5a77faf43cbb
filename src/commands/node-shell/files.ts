import { withLinks } from "../../machine/shell/links.ts"
import { cniFolder } from "../../machine/config/cni.ts"
import { notifyLocally, type LocalNotification } from "../../machine/net/local.ts"
import { noticeOf, type Context, type FileChanged } from "../../core/sim/types.ts"
import { fileSystem, normalizePath, parentOf, type FileSystem } from "../../machine/containers/files/filesystem.ts"
import type { Mount } from "../../machine/containers/files/mounts.ts"
import { writingThrough } from "../../machine/containers/files/remote-volumes.ts"
import { withWorkingDirectory } from "../../machine/shell/working-directory.ts"
import { isTree } from "../../machine/containers/files/tree.ts"
import { guarded } from "../../machine/containers/files/guarded.ts"
import { fileClock, systemFiles } from "../../machine/containers/files/host-files.ts"
import { metered, usageAt } from "../../machine/containers/resources/metered.ts"
import { rootUser, type Credentials } from "../../machine/shell/permissions.ts"
import { absolute } from "../../machine/shell/index.ts"
import { watchedFolder } from "../../kubernetes/kubelet/static-pods/static-pods.ts"
import { kernelSettingsFiles, withKernelWrites } from "./kernel/files.ts"
import { bootFiles } from "../../machine/containers/host/boots.ts"
import { nodeCgroupFiles, processFiles } from "../../machine/containers/host/proc-files.ts"
import { withContainerRoots } from "./processes/container-roots.ts"
import { withPodLogs } from "./pod-logs.ts"
import { nodeMountTableFiles } from "../../machine/containers/files/mount-table.ts"
import { mountedVolumes } from "./mounted-volumes.ts"

export const podsFolder = "/var/lib/kubelet/pods"

/** The node's file system as a process sees it from `directory`, including Pod volumes and container logs. */
export function nodeFiles(context: Context, directory: string, { uid = 0 }: Credentials = {}): FileSystem {
  const user = uid === 0 ? rootUser : { uid, gid: uid, groups: [uid] }
  const { disk } = context
  const volumes = [...disk.entries(`${podsFolder}/`, `${podsFolder}0`)].flatMap(([path, entry]): readonly Mount[] =>
    isTree(entry) ? [{ type: "tree", path: parentOf(path), from: path, readOnly: true }] : [],
  )
  const view = {
    disk: writingThrough(context),
    mounts: volumes,
    layer: "",
    image: withPodLogs(systemFiles(context.hostName), context),
    clock: fileClock(context),
    kernelFiles: (path: string) => ({
      ...kernelSettingsFiles(context),
      ...bootFiles(context),
      ...processFiles(context, path),
      ...(/^\/proc(\/self)?(\/mounts)?$/.test(path) && nodeMountTableFiles(disk, mountedVolumes(context))),
      ...nodeCgroupFiles(context, path),
    }),
  }
  const permitted = guarded(fileSystem(view), view, { user, terminationLog: "" })
  const files = metered(permitted, context, { container: "", mounts: [] })
  const notifying = (path: string, problem: string | undefined): string | undefined => {
    if (problem === undefined) notifyKubelet(context, normalizePath(absolute(directory, path)))
    return problem
  }
  const linked = withLinks(withKernelWrites(files, context))
  const seen = withWorkingDirectory(uid === 0 ? withContainerRoots(linked, context) : linked, directory)
  return {
    ...seen,
    usage: (path) => usageAt(context, mountedVolumes(context), normalizePath(absolute(directory, path))),
    write: (path, text) => notifying(path, seen.write(path, text)),
    remove(path) {
      const target = normalizePath(absolute(directory, path))
      const problem = notifying(path, seen.remove(path))
      const hasMount = volumes.some((volume) => `${volume.path}/`.startsWith(`${target}/`))
      return problem && hasMount ? "Device or resource busy" : problem
    },
  }
}

/** Notifies the kubelet of a change in its manifest directory or the CNI configuration directory, as inotify would. */
function notifyKubelet(context: Context, file: string): void {
  const isWithin = (path: string, directory: string): boolean => `${path}/`.startsWith(`${directory}/`)
  const manifests = watchedFolder(context.disk)
  const folder = isWithin(manifests, file) ? manifests : [manifests, cniFolder].find((each) => isWithin(file, each))
  if (folder === undefined) return
  const notice: FileChanged & LocalNotification = { type: "file/changed", file, binding: noticeOf(folder) }
  notifyLocally(context, notice)
}
