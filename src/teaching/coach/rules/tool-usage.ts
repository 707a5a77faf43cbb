import { advice, insert, type CommandRule } from "../situation.ts"

/** Errors of Helm and Docker that have one usual cause. `correct` gives a command that helps. */
const usages: readonly (readonly [error: RegExp, say: string, correct?: (line: string) => string])[] = [
  [
    /release: not found|has no deployed releases|Release not loaded/,
    "Helm found no such release in this namespace.",
    () => "helm list --all-namespaces",
  ],
  [
    /cannot re-?use a name that is still in use/,
    "A release of that name is already installed. `helm upgrade` changes it.",
    (line) => line.replace("helm install", "helm upgrade"),
  ],
  [/must either provide a name|"helm upgrade" requires 2/, "Helm needs a release name, then the chart."],
  [/No such container/, "Docker has no container with that name or ID.", () => "docker ps --all"],
  [
    /No such image|An image does not exist locally/,
    "The laptop has no image with that name and tag. Build or tag it first.",
    () => "docker images",
  ],
  [
    /container name "\S+" is already in use/,
    "A container keeps its name until it is removed, even after it stops.",
    (line) => line.replace(/^.*--name[ =](\S+).*$/s, "docker rm -f $1"),
  ],
  [
    /refers to repository \[docker\.io\/[^]*denied/,
    "An image's name says where it is pushed, and one without a registry goes to Docker Hub. Tag it for `registry.internal` first.",
    (line) =>
      line.replace(/docker push (\S+)$/, "docker tag $1 registry.internal/$1 && docker push registry.internal/$1"),
  ],
  [
    /the Dockerfile cannot be empty/,
    "The Dockerfile that this build read has no instructions. Check that you saved your text, and in which folder.",
  ],
  [
    /exec: "-[\w=-]+": executable file not found/,
    "Docker's options go before the image's name. What follows the name is the container's command. Remove this container, and run it again.",
    () => "docker ps --all",
  ],
  [/port is already allocated/, "Another container already publishes that port.", () => "docker ps"],
  [
    /'docker (buildx )?build' requires 1 argument/,
    "`docker build` ends with one directory, such as `.` for the current one.",
    (line) => (/\s\.(\s|$)/.test(line) ? line : `${line} .`),
  ],
]

export const toolUsage: CommandRule = (situation) => {
  const { output, line, commands } = situation
  const [, say, correct] = usages.find(([error]) => error.test(output)) ?? []
  return say !== undefined && commands.some(([program]) => program === "helm" || program === "docker")
    ? advice(say, insert(situation, correct?.(line) ?? line))
    : undefined
}
