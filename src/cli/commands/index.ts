import type { Command } from "../command.ts"

/** The subcommands. Each is loaded on demand, so that kubectl starts without loading the simulator. */
export const commands: ReadonlyMap<string, () => Promise<Command>> = new Map([
  ["start", async () => (await import("./start.ts")).startCommand],
  ["build", async () => (await import("./build.ts")).buildCommand],
  ["class", async () => (await import("./class.ts")).classCommand],
  ["course", async () => (await import("./course.ts")).courseCommand],
  ["grade", async () => (await import("./grade.ts")).gradeCommand],
  ["incident", async () => (await import("./incident.ts")).incidentCommand],
  ["kubectl", async () => (await import("./kubectl.ts")).kubectlCommand],
  ["lesson", async () => (await import("./lesson.ts")).lessonCommand],
  ["replay", async () => (await import("./replay.ts")).replayCommand],
  ["scenario", async () => (await import("./scenario.ts")).scenarioCommand],
  ["experiment", async () => (await import("./experiment.ts")).experimentCommand],
  ["serve", async () => (await import("./serve.ts")).serveCommand],
  ["swarm", async () => (await import("./swarm.ts")).swarmCommand],
  ["tasks", async () => (await import("./tasks.ts")).tasksCommand],
  ["test", async () => (await import("./test.ts")).testCommand],
  ["why", async () => (await import("./why.ts")).whyCommand],
])

export const loadAllCommands = (): Promise<readonly Command[]> =>
  Promise.all([...commands.values()].map((load) => load()))
