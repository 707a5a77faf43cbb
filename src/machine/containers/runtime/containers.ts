import { deepFreeze } from "../../../core/base/freeze.ts"
import { withRunLink } from "../files/run-link.ts"
import { isObject } from "../../../core/base/json.ts"
import type { Micros } from "../../../core/base/time.ts"
import { notifyLocally } from "../../net/local.ts"
import { processWatch, type ActorId, type Context, type TermSignal } from "../../../core/sim/types.ts"
import { removeBelow } from "../files/filesystem.ts"
import {
  attachedKey,
  exitKey,
  hostNameKey,
  impairmentsKey,
  ioWaitKey,
  layerOf,
  logKey,
  usageKey,
} from "../files/disk-layout.ts"
import { argvOf, defaultPath, launch, type Image, type Launch } from "../images/image.ts"
import { pulledImage } from "../images/pulled.ts"
import { filesOf, viewOf, writeOutput, type ProcessConfig } from "../programs/contract.ts"
import type { ContainerEnded, NewContainer, NewProcess, RuntimeRequest } from "./cri.ts"
import { imageIn, podIn, podsIn, podKey, processIn, storeRoots, type RuntimeContainer } from "./records.ts"
import { familiarName, memoryLimitError, startError } from "./errors.ts"
import { stopSandboxes } from "./sandboxes.ts"
import { hexadecimal, store, sync, type RunningContainer, type RuntimeState } from "./state.ts"
import { terminationMessage } from "./termination-message.ts"
import { mountError } from "../files/mount-points.ts"
import { nodeDisk } from "../files/mount-table.ts"
import { ownMountsKey } from "../files/own-mounts.ts"
import { allocatePid } from "../host/pids.ts"
import { loadProfile, startupCalls, type SeccompFilter } from "../seccomp.ts"
import { hostNamespace, joinNamespace, namespaceWithInit } from "../programs/pid-namespace.ts"
import { isProgramHidden } from "../programs/program-files.ts"
import { withWorkingDirectory } from "../../shell/working-directory.ts"
import { resolveSecurity } from "../security.ts"
import { createCgroup, removeCgroup, updateCgroup } from "../resources/accounting.ts"
import { cgroupOf } from "../resources/cgroups.ts"
import { restingUsage, shellBytes } from "../resources/resting.ts"
import { isOpaqueProgram } from "../programs/stand-in/assumed-steps.ts"
import { withHome } from "./home.ts"

/**
 * Restores a runtime's state when it starts. Containers keep running while it is down, because their shims supervise
 * them and store their exit codes. After a reboot, no processes or sandboxes are left.
 */
export function recover(state: RuntimeState, context: Context): void {
  const { disk, boots } = context
  // This key holds the machine's boot count from when the records were written. A different count means that the
  // machine has rebooted since.
  const bootKey = `${storeRoots[state.name]}boot`
  const wasDown = disk.read(bootKey) !== boots
  if (wasDown) disk.write(bootKey, boots)
  for (const [uid, { containers }] of podsIn(disk, state.name)) {
    for (const { id, process } of containers) {
      if (process === undefined) continue
      const code = disk.read(exitKey(id)) as number | undefined
      if (!wasDown && context.conditionOf(process)) state.running.set(process, Object.freeze({ uid, id }))
      else if (wasDown && code === undefined) end(state, context, { uid, id }, 255, "Unknown")
      else end(state, context, { uid, id }, code ?? 137)
    }
    if (wasDown) stopSandboxes(state, context, uid)
  }
}

/** Creates a container without starting it. */
export function createContainer(
  state: RuntimeState,
  context: Context,
  uid: string,
  { image, ...requested }: NewContainer,
): RuntimeContainer {
  const digest = imageIn(context.disk, image, state.name)?.digest ?? ""
  const repository = image.replace(/@.*$/, "").replace(/:[^/:]*$/, "")
  const record: RuntimeContainer = {
    id: `${state.name}://${hexadecimal(context)}`,
    state: "created",
    exitCode: 0,
    reason: "",
    message: "",
    ...requested,
    image,
    imageRef: `${state.name === "docker" ? `docker-pullable://${familiarName(repository)}` : repository}@${digest}`,
    createdAt: context.now,
  }
  const { containers } = podIn(context.disk, uid, state.name)
  // Keep the container's previous instance and its log, for its `lastState`, and remove any older ones.
  const others = containers.filter(({ name }) => name !== requested.name)
  const [last, ...older] = containers.filter(({ name }) => name === requested.name)
  for (const each of older) wipe(context, each.id)
  store(state, context, uid, { containers: [record, ...(last ? [last] : []), ...others] })
  return record
}

/** Starts a container's process. Returns an error message on failure. */
export function startContainer(
  state: RuntimeState,
  context: Context,
  { uid, id, process: requested }: Extract<RuntimeRequest, { type: "cri/StartContainer" }>,
): string | undefined {
  const { sandboxes, containers } = podIn(context.disk, uid, state.name)
  const container = containers.find((each) => each.id === id)
  const found = pulledImage(context, container?.image ?? "", state.name)
  if (!container || !found) return `container "${id}" in namespace "k8s.io": not found`
  const standIn = (found.standIn || found.build === "incomplete") && requested.expectations
  const fallback = found.build === "complete" && requested.expectations
  const { sharesPids } = requested
  const target = containers.find(({ name }) => name === sharesPids?.target)
  const pid = allocatePid(context.disk)
  const pidNamespaceOf = sharesPids && (target ?? sandboxes[0])?.pid
  const profile = requested.security.seccomp
  const filter = typeof profile === "object" ? loadProfile(context.disk, profile.file) : undefined
  if (filter?.ok === false) return filter.error
  const process = {
    ...(sharesPids && {
      pidNamespace: sharesPids.withNode
        ? { id: hostNamespace, pid }
        : joinNamespace(context, target?.id ?? uid, !target),
    }),
    ...(requested.hasInit && { pidNamespace: namespaceWithInit(id) }),
    ...withHome(processOf(container, found.image, sandboxes[0]?.ip ?? "", requested, filter?.value)),
    ...(standIn && { standIn }),
    ...(fallback && { fallback }),
    ...(requested.caller && { caller: requested.caller }),
    ...requested.local,
  }
  const files = withWorkingDirectory(filesOf(context, process), process.directory)
  const isScript = (path: string): boolean =>
    files.size(path) !== undefined && !(standIn && isOpaqueProgram(files.read(path)))
  const [executable = ""] = process.argv
  const isHidden = isProgramHidden(process, executable) && !mountedPathsOf(executable).some(isScript)
  const launched: Launch = isHidden ? { type: "missing", file: executable } : launch(found.image, process, isScript)
  const isDenied =
    executable.includes("/") &&
    files.size(executable) !== undefined &&
    files.permissions?.allows(executable, "execute") === false
  const isFiltered = startupCalls.some((call) => filter?.value[call])
  const { resources } = requested
  const outOfMemory = memoryLimitError(state.name, resources?.cgroup.memoryLimitBytes)
  const unmounted = mountError(viewOf(context, process), requested.mounts)
  if (launched.type === "run" && !isDenied && !isFiltered && (outOfMemory ?? unmounted) === undefined) {
    const restingBytes = launched.program === "shell" ? shellBytes : restingUsage(container.image).bytes
    if (resources)
      createCgroup(context, { container: id, uid, name: requested.name, settings: resources.cgroup, restingBytes })
    // The process of a Kubernetes component is named after its binary. The alias lets an injected fault find it by Pod
    // and container name, like any other container.
    const alias = launched.processName === undefined ? {} : { alias: requested.name }
    const processTags = { namespace: sandboxes[0]?.namespace ?? "", image: container.asked }
    if (launched.notice) writeOutput(context, process, launched.notice)
    const actor = context.spawn(
      launched.processName ?? requested.name,
      launched.program,
      deepFreeze(isObject(launched.config) ? { ...launched.config, ...alias, processTags } : { processTags }),
    )
    state.running.set(actor, Object.freeze({ uid, id }))
    const applied = {
      pid,
      ...(pidNamespaceOf !== undefined && { pidNamespaceOf }),
      ...(process.security.privileged && { privileged: true as const }),
      ...(resources ? { resources: resources.requirements } : {}),
      ...(resources?.podLimits && { podLimits: resources.podLimits }),
      user: process.security.user,
    }
    change(state, context, { uid, id }, { state: "running", process: actor, startedAt: context.now, ...applied })
    return undefined
  }
  const file = launched.type === "missing" ? launched.file : executable
  const missing = file.includes("/") ? `stat ${file}: no such file or directory` : "executable file not found in $PATH"
  const why = isFiltered ? "operation not permitted" : isDenied ? "permission denied" : missing
  const message = outOfMemory ?? startError(state.name, unmounted ?? `exec: "${file}": ${why}`)
  change(
    state,
    context,
    { uid, id },
    {
      state: "exited",
      exitCode: 128,
      reason: state.name === "docker" ? "ContainerCannotRun" : "StartError",
      message,
      startedAt: -context.epochMicros as Micros,
      finishedAt: context.now,
    },
  )
  return message
}

const mountedPathsOf = (file: string): readonly string[] =>
  file.includes("/") ? [file] : defaultPath.split(":").map((directory) => `${directory}/${file}`)

const processOf = (
  { id, asked: requested }: RuntimeContainer,
  image: Image,
  address: string,
  { command, args, directory, env, ports, mounts, files, reads, security }: NewProcess,
  filter: SeccompFilter | undefined,
): ProcessConfig =>
  withRunLink({
    container: id,
    image: requested,
    directory: directory || (image.workingDir ?? "/"),
    argv: argvOf(image, command, args),
    // The kubelet fills in the default PATH, which must not replace that of the image.
    env: { ...image.env, ...env, ...(env["PATH"] === defaultPath && { PATH: image.env?.["PATH"] ?? defaultPath }) },
    address,
    ports,
    mounts,
    commands: image.commands,
    extra: image.extra ?? [],
    ...(image.system ? { system: image.system } : {}),
    files: { ...image.files, ...files, ...(security.privileged && { [nodeDisk]: "" }) },
    ...(reads ? { reads } : {}),
    security: resolveSecurity(security, image, filter),
  })

/** Changes the requests and limits of running containers. */
export function updateResources(
  state: RuntimeState,
  context: Context,
  { uid, updates }: Extract<RuntimeRequest, { type: "cri/UpdateContainerResources" }>,
): void {
  const containers = podIn(context.disk, uid, state.name).containers.map((record) => {
    const { resources } = updates.find(({ id }) => id === record.id) ?? {}
    const isUpdated = resources && updateCgroup(context, record.id, { settings: resources.cgroup })
    return isUpdated
      ? { ...record, resources: resources.requirements, ...(resources.podLimits && { podLimits: resources.podLimits }) }
      : record
  })
  store(state, context, uid, { containers })
}

/** Sends SIGTERM to the containers' processes or, with `force`, kills them. */
export function stopContainers(
  context: Context,
  { uid, ids, force }: Extract<RuntimeRequest, { type: "cri/StopContainer" }>,
): void {
  const signal: TermSignal = { type: "signal/term" }
  for (const id of ids) {
    const process = processIn(context.disk, uid, id)
    if (process === undefined) continue
    if (force) context.kill(process, 137)
    else context.send(process, 0, (context.now + 1) as Micros, signal)
  }
}

/** Removes container instances. */
export function removeContainers(state: RuntimeState, context: Context, uid: string, ids: readonly string[]): void {
  for (const id of ids) wipe(context, id)
  store(state, context, uid, {
    containers: podIn(context.disk, uid, state.name).containers.filter(({ id }) => !ids.includes(id)),
  })
}

/** Removes a Pod and its data, and kills its remaining processes. */
export function removePod(state: RuntimeState, context: Context, uid: string): void {
  stopSandboxes(state, context, uid)
  for (const { id, process } of podIn(context.disk, uid, state.name).containers) {
    if (process !== undefined) forgetProcess(state, context, process)
    wipe(context, id)
  }
  context.disk.remove(podKey(uid, state.name))
  context.disk.remove(hostNameKey(uid))
  sync(state, context)
}

function forgetProcess(state: RuntimeState, context: Context, process: ActorId): void {
  state.running.delete(process)
  context.kill(process, 137)
}

/** Removes a container's data from the disk. */
function wipe(context: Context, id: string): void {
  const { disk } = context
  removeCgroup(context, id)
  disk.remove(exitKey(id))
  disk.remove(logKey(id))
  disk.remove(attachedKey(id))
  disk.remove(usageKey(id))
  disk.remove(ownMountsKey(id))
  disk.remove(impairmentsKey(id))
  disk.remove(ioWaitKey(id))
  removeBelow(disk, layerOf(id))
}

/** Marks a container as exited when its process exits. */
export function onProcessExited(state: RuntimeState, context: Context, actor: ActorId, exitCode: number): void {
  const running = state.running.get(actor)
  if (!running) return
  state.running.delete(actor)
  end(state, context, running, exitCode)
}

function end(
  state: RuntimeState,
  context: Context,
  { uid, id }: RunningContainer,
  exitCode: number,
  reason = exitCode === 0 ? "Completed" : cgroupOf(context.disk, id)?.oomKilled ? "OOMKilled" : "Error",
): void {
  removeCgroup(context, id)
  context.disk.remove(exitKey(id))
  const lastWords = podIn(context.disk, uid, state.name).containers.find((each) => each.id === id)?.lastWords
  const message = lastWords ? terminationMessage(context.disk, id, lastWords, exitCode, context.epochMicros) : ""
  change(state, context, { uid, id }, { state: "exited", exitCode, reason, message, finishedAt: context.now })
  const notification: ContainerEnded = { type: "cri/ended", binding: processWatch, uid, id, exitCode }
  notifyLocally(context, notification)
}

function change(
  state: RuntimeState,
  context: Context,
  { uid, id }: RunningContainer,
  fields: Partial<RuntimeContainer>,
): void {
  const changed = ({ process: _process, ...record }: RuntimeContainer): RuntimeContainer => ({ ...record, ...fields })
  store(state, context, uid, {
    containers: podIn(context.disk, uid, state.name).containers.map((each) => (each.id === id ? changed(each) : each)),
  })
}
