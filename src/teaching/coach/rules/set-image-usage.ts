import { advice, type CommandRule } from "../situation.ts"

/** `kubectl set image` has taken the image for an object, and the containers' names are not known. */
export const setImageUsage: CommandRule = ({ output, calls }) =>
  calls.some(({ verb }) => verb === "set image") &&
  /no need to specify a resource type|at least one image update|more than one slash/.test(output)
    ? advice("`kubectl set image` takes `CONTAINER=IMAGE`: the container's name, then the new image.")
    : undefined
