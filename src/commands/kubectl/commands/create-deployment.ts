import { generatedName, suffixes } from "../../../core/api/generated-name.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Run } from "../../../machine/command-kit/effects.ts"
import type { Call, Command } from "../command.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { createGenerated, omitEmpty, generatorFlags, metadataFor, oneName, requireFlags } from "../generate.ts"

/** `kubectl create deployment NAME --image=… -- COMMAND`. */
export const createDeployment: Command = {
  name: "create deployment",
  aliases: ["create deploy"],
  flags: [
    ...generatorFlags,
    { name: "image", type: "list" },
    { name: "port", type: "whole" },
    { name: "replicas", short: "r", type: "whole" },
  ],
  *run(call) {
    requireFlags(call, "image")
    const name = oneName(call)
    const [images, command] = [call.flags.list("image"), call.args.slice(1)]
    if (images.length > 1 && command.length > 0)
      throw commandError("cannot specify multiple --image options and command")
    yield* createGenerated(call, deploymentOf(call, name, yield* containersOf(images, command)), {
      errorPrefix: "failed to create deployment: ",
    })
  },
}

function deploymentOf(call: Call, name: string, made: readonly JsonObject[]): JsonObject {
  const port = call.flags.int("port", -1)
  const containers = made.map(({ resources = {}, ...before }, i) => ({
    ...before,
    ...(i === 0 && port >= 0 ? { ports: [{ containerPort: port }] } : {}),
    resources,
  }))
  const labels = { app: name }
  return {
    kind: "Deployment",
    apiVersion: "apps/v1",
    metadata: metadataFor(call, name, { labels }),
    spec: {
      replicas: call.flags.int("replicas", 1),
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers } },
      strategy: {},
    },
    status: {},
  }
}

/** Builds one container for each image, named after the image. */
function* containersOf(images: readonly string[], command: readonly string[]): Run<readonly JsonObject[]> {
  const containers: JsonObject[] = []
  for (const image of images)
    containers.push(omitEmpty({ name: yield* containerName(image), image, command, resources: {} }))
  return containers
}

/**
 * Derives a container name from the last path segment of an image, without tag and digest. Underscores and dots become
 * dashes. A name that was changed in this way gets a random suffix, because it could collide with another.
 */
function* containerName(image: string): Run<string> {
  const name = ((image.split("/").at(-1) ?? "").split(":")[0] as string).split("@")[0] as string
  if (!/[_.]/.test(name)) return name
  return generatedName(
    `${name.replaceAll(/[_.]/g, "-")}-`,
    (yield { type: "draw", purpose: "container name", below: suffixes }) as number,
  )
}
