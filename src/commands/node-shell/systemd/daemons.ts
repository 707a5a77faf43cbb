// The services that init keeps running: the kubelet, the runtimes, etcd and HAProxy.
import type { Micros } from "../../../core/base/time.ts"
import { unitFilesOnDisk, vendorUnitDirectory, type UnitFile } from "../../../machine/config/systemd.ts"
import { commandOf, pidOf, unitFileOf, unitsOf } from "../../../machine/containers/host/units.ts"
import { configurationError, configurationOf } from "../../../machine/containers/runtime/containerd.ts"
import { done } from "../../../machine/shell/commands/contract.ts"
import { actorId, disabledKey, type Body, type Context, type ProcessFacts } from "../../../core/sim/types.ts"
import { agoText, clockText } from "../../../machine/containers/host/clock.ts"
import { exitErrorOf } from "../exit-error.ts"
import { haproxyJobResult, reloadHaproxy } from "../haproxy.ts"
import { reportLinked } from "./links.ts"
import { dead, jobFailure, type Unit, type UnitState } from "./unit.ts"

export const daemonUnits = (context: Context): readonly Unit[] =>
  unitsOf(context).map((process) => daemonUnit(context, process))

function daemonUnit(context: Context, process: ProcessFacts): Unit {
  const { disk } = context
  const { name } = process
  const isHaproxy = name === "haproxy"
  const wasEnabled = disk.read(disabledKey(name)) !== true
  return {
    name: `${name}.service`,
    description: unitFileOf(name).description,
    state: stateOf(process),
    enablement: wasEnabled ? "enabled" : "disabled",
    setEnabled(isEnabled) {
      disk.write(disabledKey(name), !isEnabled)
      disk.sync({ type: "node-shell/synced" })
      return isEnabled === wasEnabled ? done(0) : reportLinked(context, `${name}.service`, isEnabled)
    },
    start() {
      if (process.condition === "ended") sendToInit(context, "start", name)
      else {
        sendToInit(context, "stop", name)
        sendToInit(context, "start", name, 2)
      }
      if (name === "containerd" && configurationError(configurationOf(context)) !== undefined)
        return done(1, "", jobFailure(`${name}.service`))
      return isHaproxy ? haproxyJobResult(context, "start") : done(0)
    },
    stop: () => sendToInit(context, "stop", name),
    ...(isHaproxy && { reload: () => reloadHaproxy(context) }),
    files() {
      const files = unitFilesOnDisk(context, name)
      return files.some(({ path }) => path.endsWith(".service")) ? files : [builtInFile(name), ...files]
    },
    details: () => detailsOf(context, process),
  }
}

export function sendToInit(context: Context, verb: "start" | "stop", process: string, afterMicros = 1): void {
  const request = { type: `process/${verb}`, process } as Body
  context.send(actorId(context.host, 0), 0, (context.now + afterMicros) as Micros, request)
}

/** A service that exited without being stopped is waiting for its automatic restart. */
function stateOf({ condition, stopped }: ProcessFacts): UnitState {
  if (condition !== "ended") return { active: "active", sub: "running" }
  return stopped ? dead : { active: "activating", sub: "auto-restart" }
}

/** Without the figures that are not simulated: tasks, memory and CPU. */
function detailsOf(context: Context, process: ProcessFacts): readonly string[] {
  const { name, since, life } = process
  const { active } = stateOf(process)
  const [pid, command] = [pidOf(process), commandOf(process, context)]
  const exit = process.stopped ? undefined : exitErrorOf(context, process)
  const result = active === "activating" ? ` (Result: ${exit ? "exit-code" : "signal"})` : ""
  const time = ` since ${clockText("%a %F %T UTC", context, since)}; ${agoText(context.now - since)}`
  const failed = exit?.preStart === undefined ? `ExecStart=${command}` : `ExecStartPre=${exit.preStart}`
  const running = [
    `   Main PID: ${pid} (${name})`,
    `     CGroup: /system.slice/${name}.service`,
    `             └─${pid} ${command}`,
  ]
  return [
    result + (life === 0 ? "" : time),
    `       Docs: ${unitFileOf(name).docs}`,
    ...(exit ? [`    Process: ${pid} ${failed} (code=exited, status=${exit.status})`] : []),
    ...(active === "active" ? running : []),
  ]
}

/** The unit file of a service that has none on the disk. */
function builtInFile(name: string): UnitFile {
  const { description, docs, command } = unitFileOf(name)
  return {
    path: `${vendorUnitDirectory}/${name}.service`,
    text: `[Unit]\nDescription=${description}\nDocumentation=${docs}\n\n[Service]\nExecStart=${command}\nRestart=always\n\n[Install]\nWantedBy=multi-user.target\n`,
  }
}
