// node automation.js PROGRAM preview|up
// Runs a program in this process with the Automation API, so that the Pulumi CLI needs no language host for Node.js.
const { LocalWorkspace } = require("@pulumi/pulumi/automation");

async function run(file, command) {
    const stack = await LocalWorkspace.selectStack(
        { projectName: "typescript", stackName: "trial", program: async () => ({ ...require(file) }) },
        { workDir: process.cwd() });
    const write = text => process.stdout.write(text);
    await stack[command]({ onOutput: write, onError: write });
}

run(process.argv[2], process.argv[3]).catch(error => {
    // The rest of the message repeats the output.
    console.error(error.message.split("\n", 3).join("\n"));
    process.exit(1);
});
