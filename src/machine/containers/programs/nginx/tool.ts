// nginx's command line: -v, -t, -T and -s. Anything else starts the server.
import { flag, parseOptions, valued } from "../tools/options.ts"
import { call, fail, print, signal, withFiles, type Running, type Tool } from "../tools/tool.ts"
import { loadConfiguration, mainFile, type Configuration } from "./configuration.ts"

const known = [valued("-c"), valued("-g"), valued("-s"), flag("-v", "-V"), flag("-t"), flag("-T"), flag("-q")]

export function commandLineOf(args: readonly string[]): { readonly file: string; readonly globals: string } {
  const { values } = parseOptions(args, known)
  return { file: values["-c"] ?? mainFile, globals: values["-g"] ?? "" }
}

export const nginxTool: Tool = function* ({ args, process }) {
  const { values, operands, unknown } = parseOptions(args, known)
  if (unknown !== undefined) return yield* fail(`nginx: the option ${unknown} is not simulated`)
  if (operands.length > 0) return yield* fail(`nginx: invalid option: "${operands[0]}"`)
  if ("-v" in values) return yield* fail(`nginx version: nginx/${process.env["NGINX_VERSION"]}`, 0)
  const isTest = "-t" in values || "-T" in values
  if (!isTest && !("-s" in values)) return "serve"

  const { file, globals } = commandLineOf(args)
  const configuration = yield* check(file, globals)
  if (!configuration) return isTest ? yield* fail(`nginx: configuration file ${file} test failed`) : 1
  if (!isTest) return yield* sendSignal(values["-s"] ?? "", configuration)
  if (!("-q" in values))
    yield* fail(
      `nginx: the configuration file ${file} syntax is ok\nnginx: configuration file ${file} test is successful`,
    )
  if ("-T" in values)
    for (const path of configuration.files)
      yield* print(`# configuration file ${path}:\n${yield* withFiles((files) => files.read(path) ?? "")}\n`)
  return 0
}

function* check(file: string, globals: string): Running<Configuration | undefined> {
  const configuration = yield* withFiles((files) => loadConfiguration(files, file, globals))
  if ("error" in configuration) return void (yield* fail(`nginx: [emerg] ${configuration.error}`))
  for (const { host, port, text, place } of configuration.peers)
    if ((yield* call({ host, port })).type === "failed")
      return void (yield* fail(`nginx: [emerg] host not found in upstream "${text}" in ${place}`))
  for (const what of configuration.unsimulated) yield* fail(`Orrery: ${what} is not simulated`)
  return configuration
}

function* sendSignal(name: string, { pidFile }: Configuration): Running<number> {
  if (!["reload", "reopen", "stop", "quit"].includes(name)) return yield* fail(`nginx: invalid option: "-s ${name}"`)
  if (!(yield* withFiles((files) => files.read(pidFile) !== undefined)))
    return yield* fail(`nginx: [error] open() "${pidFile}" failed (2: No such file or directory)`)
  if (name !== "reopen") yield* signal(name === "reload" ? "hup" : "term")
  return 0
}
