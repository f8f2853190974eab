using System.Text.Json;
using RedisInfra.Client;

// An application that uses Redis through StackExchange.Redis, as a process, so that tests can run it in any network
// namespace. Each line of its input is a command, and each command gets one line of output:
//   connect CONNECTION_STRING [CA_FILE [CERTIFICATE_FILE]]
//            uses these from now on, as an application does after it was redeployed
//   report   prints what has happened so far
//   stop     stops writing, reads all keys back, and prints the same
var keys = int.Parse(args[0], System.Globalization.CultureInfo.InvariantCulture);
var pause = TimeSpan.Parse(args[1], System.Globalization.CultureInfo.InvariantCulture);
// In a failover, StackExchange.Redis blocks threads while it asks Sentinels. On two cores, nothing else would run.
ThreadPool.SetMinThreads(32, 32);
await using var application = new Application(keys, pause);
while (await Console.In.ReadLineAsync() is { } line)
{
    try
    {
        var words = line.Split(' ');
        if (words[0] == "connect")
            await application.ConnectAsync(words[1], words.ElementAtOrDefault(2), words.ElementAtOrDefault(3));
        else if (words[0] == "stop")
            await application.StopAsync();
        Console.WriteLine(JsonSerializer.Serialize(application.Report));
    }
    catch (Exception exception)
    {
        Console.WriteLine(JsonSerializer.Serialize(new Report { Problem = exception.Message }));
    }
}
