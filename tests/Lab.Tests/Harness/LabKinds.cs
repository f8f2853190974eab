namespace Lab.Tests.Harness;

/// <summary>Kinds that the lab's cluster serves only during a test.</summary>
/// <param name="group">Their API group.</param>
/// <param name="kinds">Their names, without a final s.</param>
internal sealed class LabKinds(string group, params string[] kinds)
{
    private IEnumerable<string> Definitions =>
        kinds.Select(kind => $"customresourcedefinition/{kind.ToLowerInvariant()}s.{group}");

    public async Task MakeAsync()
    {
        await Lab.ApplyAsync(string.Concat(kinds.Select(Definition)));
        await Lab.KubectlAsync(["wait", "--for=condition=Established", "--timeout=60s", .. Definitions]);
    }

    public Task ForgetAsync() =>
        Lab.TryKubectlAsync(["delete", "--ignore-not-found", "--timeout=60s", .. Definitions]);

    private string Definition(string kind) => $$"""
        ---
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata:
          name: {{kind.ToLowerInvariant()}}s.{{group}}
        spec:
          group: {{group}}
          scope: Namespaced
          names: { kind: {{kind}}, plural: {{kind.ToLowerInvariant()}}s, singular: {{kind.ToLowerInvariant()}} }
          versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true }

        """;
}
