using System.CommandLine;

namespace RedisInfra.Cli.Completion;

/// <summary>
/// <c>redisinfra completion SHELL</c>. The scripts know no command: they pass the line to the parser's directive
/// <c>[suggest]</c>.
/// </summary>
internal static class CompletionCommand
{
    private static readonly Dictionary<string, string> s_scripts = new()
    {
        ["bash"] = """
            _redisinfra() {
              local line=${COMP_LINE:0:COMP_POINT} word
              line=${line#*"$1" }
              COMPREPLY=()
              while IFS= read -r word; do
                if [[ -n $word && $word == "$2"* ]]; then COMPREPLY+=("$word"); fi
              done < <("$1" "[suggest:${#line}]" "$line" < /dev/null 2> /dev/null)
            }
            complete -o default -F _redisinfra redisinfra
            """,
        ["zsh"] = """
            _redisinfra() {
              local line="${words[2,CURRENT]}"
              compadd -- ${(f)"$("${words[1]}" "[suggest:${#line}]" "$line" < /dev/null 2> /dev/null)"} || _files
            }
            compdef _redisinfra redisinfra
            """,
        ["fish"] = """
            function __redisinfra
              set -l words (commandline -opc)
              set -l current (commandline -ct)
              set -l line (string join ' ' -- $words[2..] "$current")
              $words[1] "[suggest:"(string length -- "$line")"]" "$line" < /dev/null 2> /dev/null
            end
            complete -c redisinfra -f -a '(__redisinfra)'
            """,
    };

    public static void AddTo(RootCommand root)
    {
        var shell = new Argument<string>("shell").AcceptOnlyFromAmong([.. s_scripts.Keys]);
        var command = new Command("completion", "Print the script with which a shell completes commands.") { shell };
        command.SetAction(
            parsed => parsed.InvocationConfiguration.Output.WriteLine(s_scripts[parsed.GetRequiredValue(shell)]));
        root.Add(command);
    }
}
